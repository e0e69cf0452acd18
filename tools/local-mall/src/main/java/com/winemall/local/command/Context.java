package com.winemall.local.command;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.MallClient;
import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.util.List;

/// The mall of this [Invocation], with the settings of its last start.
record Context(MallHome home, Settings settings, Components components) {

    static Context current() {
        var home = Invocation.home();
        var settings = Settings.load(home).orElse(Settings.DEFAULT);
        return new Context(home, settings, new Components(home, settings));
    }

    Context with(Settings other) {
        return new Context(home, other, new Components(home, other));
    }

    Ports ports() {
        return settings.ports();
    }

    Component component(String name) {
        return components
                .find(name)
                .orElseThrow(() ->
                        new CommandFailedException(
                                "Unknown process "
                                        + name
                                        + "; choose from "
                                        + String.join(", ", components.names())));
    }

    /// All components that run in the process of this one.
    List<Component> sameProcess(Component component) {
        return components.all().stream()
                .filter(other -> other.process().equals(component.process()))
                .toList();
    }

    void requireRunning() {
        if (!component("gateway").isReady()) {
            throw new CommandFailedException(
                    "The mall is not running; start it with " + Invocation.command("up"));
        }
    }

    void requireScalable(String service) {
        if (service.equals("gateway")) {
            throw new CommandFailedException(
                    "The gateway cannot be scaled or replaced: it has no load balancer");
        }
        if (!components.areSeparate()) {
            throw new CommandFailedException(
                    "The services run in one process; use %s for one process per service"
                            .formatted(Invocation.command("up --separate")));
        }
        if (!Components.scalable().contains(service)) {
            throw new CommandFailedException(
                    "Unknown service "
                            + service
                            + "; choose from "
                            + String.join(", ", Components.scalable()));
        }
    }

    /// A client of the gateway.
    MallClient mall() {
        requireRunning();
        return new MallClient(ports().address(Port.GATEWAY));
    }

    String adminToken() {
        return mall().withRetries().login(Administrator.EMAIL, Administrator.PASSWORD);
    }
}
