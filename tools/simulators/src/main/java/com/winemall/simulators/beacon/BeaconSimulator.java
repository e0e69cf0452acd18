package com.winemall.simulators.beacon;

import com.winemall.simulators.web.FaultInjector;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;

/// The beacon on which the draw of a ballot depends. It stores nothing.
@SpringBootApplication(
        scanBasePackageClasses = {BeaconSimulator.class, FaultInjector.class},
        exclude = DataSourceAutoConfiguration.class)
public class BeaconSimulator {}
