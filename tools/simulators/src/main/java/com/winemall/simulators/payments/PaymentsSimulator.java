package com.winemall.simulators.payments;

import com.winemall.simulators.web.Behaviour;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// The payment provider.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {PaymentsSimulator.class, Behaviour.class})
public class PaymentsSimulator {}
