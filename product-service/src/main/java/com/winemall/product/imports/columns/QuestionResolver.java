package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingQuestion;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.web.ProblemException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers the questions of one list, and records them and the results for the preview. The
/// merchant's answer comes first, then the answer for an earlier file, and then the presumed one.
public final class QuestionResolver {

    private static final Pattern PAIR = Pattern.compile("(\\w{1,20}):(\\w{1,20})");
    private static final List<String> NUMBERS =
            List.of("price", "bottleMl", "packSize", "vintage", "abv", ProductSheet.INITIAL_STOCK);

    /// A wrongly chosen column may have another word in each row.
    private static final int QUESTIONS_SHOWN_MAX = 150;

    private final Map<String, String> providedAnswers;
    private final Map<String, String> savedAnswers;
    private final Map<String, Question> askedQuestions = new LinkedHashMap<>();
    private final Map<String, Integer> rows = new HashMap<>();
    private final Map<String, BigDecimal> lowest = new HashMap<>();
    private final Map<String, BigDecimal> highest = new HashMap<>();

    /// Both maps have answers by the ids of their questions.
    public QuestionResolver(Map<String, String> providedAnswers, Map<String, String> savedAnswers) {
        this.providedAnswers = providedAnswers;
        this.savedAnswers = savedAnswers;
    }

    /// @throws ProblemException `INVALID_REQUEST` unless the text is like `id:RED,id:COMMA`
    static Map<String, String> parse(String answers) {
        Map<String, String> parsed = new HashMap<>();
        for (var text : answers.isEmpty() ? new String[0] : answers.split(",", -1)) {
            var pair = PAIR.matcher(text);
            if (!pair.matches() || parsed.put(pair.group(1), pair.group(2)) != null) {
                throw ProblemException.invalid(
                        "answers",
                        "must name each question once with its answer, as in 3fa9c1d2e0:RED");
            }
        }
        return parsed;
    }

    /// Returns null while the question is open.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the merchant's answer is not among the options
    @Nullable String answer(Question question) {
        var answer = providedAnswers.get(question.id());
        if (answer == null) {
            var earlier = savedAnswers.get(question.id());
            return earlier != null && !question.isProven() && question.answers().contains(earlier)
                    ? earlier
                    : question.presumed();
        }
        if (!question.answers().contains(answer)) {
            throw ProblemException.invalid(
                    "answers",
                    "must answer " + question.id() + " with one of " + question.answers());
        }
        return answer;
    }

    /// Like [#answer], and counts a row that depends on it.
    @Nullable String ask(Question question) {
        askedQuestions.putIfAbsent(question.id(), question);
        rows.merge(question.id(), 1, Integer::sum);
        return answer(question);
    }

    void recordResults(SheetRow row) {
        for (var field : NUMBERS) {
            if (!row.text(field).isEmpty()) {
                var number = new BigDecimal(row.text(field));
                lowest.merge(field, number, BigDecimal::min);
                highest.merge(field, number, BigDecimal::max);
            }
        }
    }

    /// Returns the merchant's answers to the questions that the rows have raised.
    Map<String, String> answersUsed() {
        Map<String, String> used = new HashMap<>(providedAnswers);
        used.keySet().retainAll(askedQuestions.keySet());
        return used;
    }

    /// Describes how the rows have been read so far.
    public List<ColumnReading> of(MappedFile file) {
        return Stream.concat(
                        NUMBERS.stream().filter(lowest::containsKey),
                        askedQuestions.values().stream().map(Question::field))
                .distinct()
                .map(field ->
                        new ColumnReading(
                                field,
                                file.title(field),
                                text(lowest.get(field)),
                                text(highest.get(field)),
                                questions(field)))
                .toList();
    }

    private List<ReadingQuestion> questions(String field) {
        return askedQuestions.values().stream()
                .filter(it -> it.field().equals(field))
                .map(it ->
                        new ReadingQuestion(
                                it.id(),
                                it.kind(),
                                it.word(),
                                rows.getOrDefault(it.id(), 0),
                                answer(it),
                                it.options()))
                .sorted(
                        Comparator.comparing((ReadingQuestion it) -> it.answer() != null)
                                .thenComparingInt(it -> -it.rows()))
                .limit(QUESTIONS_SHOWN_MAX)
                .toList();
    }

    private static @Nullable String text(@Nullable BigDecimal number) {
        return number == null ? null : ColumnReading.text(number);
    }
}
