package com.winemall.simulators.factory;

import com.winemall.simulators.web.Behaviour;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// The factory that stock is replenished from.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {FactorySimulator.class, Behaviour.class})
public class FactorySimulator {}
