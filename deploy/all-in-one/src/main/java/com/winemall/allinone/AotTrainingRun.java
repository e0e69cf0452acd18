package com.winemall.allinone;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.LifecycleProcessor;

/// Creates the contexts of all services without starting them. A JVM that records its AOT cache
/// (`-XX:AOTCacheOutput`) thereby loads and links nearly all their classes, without a database, a
/// broker or a port.
final class AotTrainingRun {

    private static final String SETTINGS =
            "--spring.config.additional-location=classpath:/training.yaml";

    private AotTrainingRun() {}

    static void run() {
        for (var service : Service.values()) {
            Thread.currentThread().setContextClassLoader(new ServiceClassLoader(service.id));
            var application = new SpringApplication(service.application);
            application.setRegisterShutdownHook(false);
            application.addInitializers(context ->
                    context.getBeanFactory()
                            .registerSingleton("lifecycleProcessor", new NeverStarted(context)));
            try {
                application.run(service.arguments(new String[] {SETTINGS}));
            } catch (AbandonedRunException _) {
                // Expected: NeverStarted ends each run with this exception.
            }
        }
    }

    /// Ends a run when all beans are created, before the first of them is started.
    private record NeverStarted(ConfigurableApplicationContext context)
            implements LifecycleProcessor {

        @Override
        public void onRefresh() {
            throw new AbandonedRunException(context);
        }

        @Override
        public void onClose() {}

        @Override
        public void start() {}

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }
}
