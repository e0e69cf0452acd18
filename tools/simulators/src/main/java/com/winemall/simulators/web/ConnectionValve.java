package com.winemall.simulators.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/// Reads every body as JSON, also of a client that sends no or another content type (`curl -d`),
/// and ends connections without a response.
public final class ConnectionValve extends ValveBase {

    private static final String LOST = ConnectionValve.class.getName();

    /// Emails are strangers' text: scripts never run, and nothing is loaded from another host.
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data:; connect-src 'self'; frame-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    ConnectionValve() {
        super(true);
    }

    /// The request has its effect, but its caller gets no response.
    public static void dropResponse(HttpServletRequest request) {
        request.setAttribute(LOST, true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        request.getCoyoteRequest()
                .getMimeHeaders()
                .setValue("Content-Type")
                .setString("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("X-Content-Type-Options", "nosniff");
        getNext().invoke(request, response);
        if (request.getAttribute(LOST) != null) {
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, null);
        }
    }
}
