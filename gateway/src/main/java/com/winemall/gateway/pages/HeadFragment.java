package com.winemall.gateway.pages;

/// A part of a document's head.
///
/// @param isComplete false if something was left out because it could not be read
record HeadFragment(String html, boolean isComplete) {

    HeadFragment and(HeadFragment more) {
        return new HeadFragment(html + more.html, isComplete && more.isComplete);
    }
}
