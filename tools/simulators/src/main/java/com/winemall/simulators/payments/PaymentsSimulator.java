package com.winemall.simulators.payments;

import com.winemall.simulators.web.FaultInjector;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// The payment provider.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {PaymentsSimulator.class, FaultInjector.class})
public class PaymentsSimulator {}
