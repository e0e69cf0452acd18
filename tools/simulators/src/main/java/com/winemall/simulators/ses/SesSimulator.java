package com.winemall.simulators.ses;

import com.winemall.simulators.web.FaultInjector;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// Amazon SES and the mailbox of all customers.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {SesSimulator.class, FaultInjector.class})
public class SesSimulator {}
