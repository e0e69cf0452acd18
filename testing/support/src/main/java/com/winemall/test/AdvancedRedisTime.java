package com.winemall.test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.redis.core.script.RedisScript;

/// Adds the advances of a [TestClock] to the time that the Lua scripts of a service read. Redis has
/// no command that sets its clock, so the scripts are changed on their way to it.
final class AdvancedRedisTime implements BeanPostProcessor {

    /// By its name, because the tests of `libs/redis` depend on this module.
    private static final String REDIS = "com.winemall.redis.FailoverRedisClient";

    private static final String TIME = "redis.call('TIME')";

    private final TestClock clock;

    AdvancedRedisTime(TestClock clock) {
        this.clock = clock;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!bean.getClass().getName().equals(REDIS)) {
            return bean;
        }
        var proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice(new Scripts());
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    private final class Scripts implements MethodInterceptor {

        private final Map<String, RedisScript<?>> changed = new ConcurrentHashMap<>();

        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            var arguments = call.getArguments();
            if (arguments.length > 0 && arguments[0] instanceof RedisScript<?> script) {
                long micros = TimeUnit.MICROSECONDS.convert(clock.advanced());
                arguments[0] =
                        changed.computeIfAbsent(
                                script.getSha1() + micros, _ -> advanced(script, micros));
            }
            return call.proceed();
        }

        private static RedisScript<?> advanced(RedisScript<?> script, long micros) {
            var advancedTime =
                    """
                    (function(real)
                      local micros = real[2] + %d
                      return { string.format('%%.0f', real[1] + math.floor(micros / 1000000)), micros %% 1000000 }
                    end)(redis.call('TIME'))\
                    """
                            .formatted(micros);
            return RedisScript.of(
                    script.getScriptAsString().replace(TIME, advancedTime), List.class);
        }
    }
}
