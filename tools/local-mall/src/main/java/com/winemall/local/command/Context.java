package com.winemall.local.command;

import com.winemall.local.client.Addresses;
import com.winemall.local.client.MallClient;
import com.winemall.local.parts.MallHome;
import com.winemall.local.parts.Part;
import com.winemall.local.parts.Parts;
import com.winemall.local.parts.Settings;
import java.nio.file.Path;
import java.util.List;

/// The mall of this project directory, with the settings of its last start.
record Context(MallHome home, Settings settings, Parts parts) {

    static Context current() {
        var home =
                MallHome.of(Path.of(System.getProperty("winemall.project", ".")).toAbsolutePath());
        var settings = Settings.load(home).orElse(Settings.DEFAULT);
        return new Context(home, settings, new Parts(home, settings));
    }

    Context with(Settings other) {
        return new Context(home, other, new Parts(home, other));
    }

    Part part(String name) {
        return parts.find(name)
                .orElseThrow(() ->
                        new CommandFailedException(
                                "Unknown process "
                                        + name
                                        + "; choose from "
                                        + String.join(", ", parts.names())));
    }

    /// All parts that run in the process of this one.
    List<Part> sameProcess(Part part) {
        return parts.all().stream()
                .filter(other -> other.process().equals(part.process()))
                .toList();
    }

    void requireRunning() {
        if (!part("gateway").isReady()) {
            throw new CommandFailedException("The mall is not running; start it with ./mall up");
        }
    }

    void requireScalable(String service) {
        if (service.equals("gateway")) {
            throw new CommandFailedException(
                    "The gateway cannot be scaled or replaced: it has no load balancer");
        }
        if (!parts.areSeparate()) {
            throw new CommandFailedException(
                    "The services run in one process; use ./mall up --separate for one process per service");
        }
        if (!Parts.scalable().contains(service)) {
            throw new CommandFailedException(
                    "Unknown service "
                            + service
                            + "; choose from "
                            + String.join(", ", Parts.scalable()));
        }
    }

    /// A client of the gateway.
    MallClient mall() {
        requireRunning();
        return new MallClient(Addresses.gateway(settings));
    }

    String adminToken() {
        return mall().withRetries().login(Addresses.ADMIN_EMAIL, Addresses.ADMIN_PASSWORD);
    }
}
