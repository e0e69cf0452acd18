package com.winemall.gateway.pages;

/// The address at which a page was requested.
///
/// @param origin the scheme, host and port
/// @param page a path of `paths.json`, such as `/orders/{id}`
/// @param id what stands for the variable in that path; empty if it has none
record PageAddress(String origin, String page, String id) {

    String url() {
        return resolve(page.replace("{id}", id));
    }

    String resolve(String path) {
        return origin + path;
    }
}
