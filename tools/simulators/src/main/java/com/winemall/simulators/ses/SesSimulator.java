package com.winemall.simulators.ses;

import com.winemall.simulators.web.Behaviour;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// Amazon SES and the mailbox of all customers.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {SesSimulator.class, Behaviour.class})
public class SesSimulator {}
