package com.winemall.user.password;

import com.winemall.user.password.PasswordConfiguration.HashingCosts;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.unit.DataSize;

/// Makes password hashes cheap, because nearly every test creates customers.
public final class CheapHashingCosts implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof HashingCosts costs
                ? new HashingCosts(DataSize.ofKilobytes(64), 1, costs.atOnceMax(), costs.waitMax())
                : bean;
    }
}
