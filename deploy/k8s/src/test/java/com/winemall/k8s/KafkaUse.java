package com.winemall.k8s;

import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The topics that a service consumes and sends to, according to its classes. Each `PollListener`
/// names its topic and its consumer. Any other code that refers to a topic sends to it, unless it
/// only reads the topic's types, or reads its records again.
record KafkaUse(List<Subscription> subscriptions, Set<String> producedTopics) {

    private static final String LISTENER = "com/winemall/starter/messaging/PollListener";
    private static final Set<String> BASE_LISTENERS =
            Set.of(
                    "com/winemall/starter/messaging/BatchListener",
                    "com/winemall/notification/email/EmailListener");
    private static final String KAFKA_CONSUMER = "org/apache/kafka/clients/consumer/KafkaConsumer";
    private static final String TOPICS = "com/winemall/contracts/topic/Topics";
    private static final String TOPIC = "com/winemall/contracts/topic/Topic";

    /// @param consumer name of the listener
    record Subscription(String service, String topic, String consumer) {

        String group() {
            return service + "." + consumer;
        }

        String deadLetters() {
            return topic + "." + consumer + ".dlt";
        }
    }

    static KafkaUse of(String service, Path classes) {
        List<Subscription> subscriptions = new ArrayList<>();
        Set<String> producedTopics = new TreeSet<>();

        for (var model : models(classes)) {
            var base = model.superclass().map(ClassEntry::asInternalName).orElse("");
            if (BASE_LISTENERS.contains(base) && !model.flags().has(AccessFlag.ABSTRACT)) {
                subscriptions.add(subscription(service, model, "<init>", "<init>"));
                producedTopics.addAll(producedBy(model, "<init>"));
            } else if (isListener(model)) {
                subscriptions.add(subscription(service, model, "topic", "name"));
                producedTopics.addAll(producedBy(model, "topic"));
            } else if (!pollsByItself(model)) {
                producedTopics.addAll(producedBy(model, ""));
            }
        }
        subscriptions.sort(
                Comparator.comparing(Subscription::topic).thenComparing(Subscription::consumer));
        return new KafkaUse(List.copyOf(subscriptions), producedTopics);
    }

    private static boolean pollsByItself(ClassModel model) {
        return model.methods().stream()
                .flatMap(KafkaUse::elements)
                .anyMatch(it ->
                        it instanceof InvokeInstruction call
                                && call.owner().asInternalName().equals(KAFKA_CONSUMER));
    }

    private static boolean isListener(ClassModel model) {
        return model.interfaces().stream().anyMatch(it -> it.asInternalName().equals(LISTENER));
    }

    /// A listener has methods for its topic and name, or its constructor gives both to the base
    /// class.
    private static Subscription subscription(
            String service, ClassModel listener, String topicMethod, String nameMethod) {
        var topic =
                code(listener, topicMethod)
                        .filter(FieldInstruction.class::isInstance)
                        .map(FieldInstruction.class::cast)
                        .map(KafkaUse::topicName)
                        .findFirst();
        var name =
                code(listener, nameMethod)
                        .filter(ConstantInstruction.class::isInstance)
                        .map(it -> ((ConstantInstruction) it).constantValue())
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .findFirst();
        return new Subscription(service, topic.orElseThrow(), name.orElseThrow());
    }

    /// @param except the method that names the topic of a listener
    private static Set<String> producedBy(ClassModel model, String except) {
        Set<String> topics = new TreeSet<>();
        for (var method : model.methods()) {
            if (method.methodName().equalsString(except)) {
                continue;
            }
            var code = elements(method).toList();
            for (int i = 0; i < code.size(); i++) {
                if (code.get(i) instanceof FieldInstruction field
                        && field.owner().asInternalName().equals(TOPICS)
                        && !readsTypes(code, i + 1)) {
                    topics.add(topicName(field));
                }
            }
        }
        return topics;
    }

    private static boolean readsTypes(List<CodeElement> code, int at) {
        return at < code.size()
                && code.get(at) instanceof InvokeInstruction call
                && call.owner().asInternalName().equals(TOPIC)
                && call.name().stringValue().equals("types");
    }

    private static String topicName(FieldInstruction field) {
        try {
            var topic = Topics.class.getField(field.name().stringValue()).get(null);
            return ((Topic<?>) topic).name();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Stream<CodeElement> code(ClassModel model, String method) {
        return model.methods().stream()
                .filter(it -> it.methodName().stringValue().equals(method))
                .flatMap(KafkaUse::elements);
    }

    /// Without labels and line numbers.
    private static Stream<CodeElement> elements(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .filter(Instruction.class::isInstance);
    }

    static List<ClassModel> models(Path classes) {
        try (var files = Files.walk(classes)) {
            List<ClassModel> models = new ArrayList<>();
            for (var file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                models.add(ClassFile.of().parse(file));
            }
            return models;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
