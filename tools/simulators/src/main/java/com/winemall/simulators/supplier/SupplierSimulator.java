package com.winemall.simulators.supplier;

import com.winemall.simulators.web.Behaviour;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/// The supplier that stock is replenished from.
@ConfigurationPropertiesScan
@SpringBootApplication(scanBasePackageClasses = {SupplierSimulator.class, Behaviour.class})
public class SupplierSimulator {}
