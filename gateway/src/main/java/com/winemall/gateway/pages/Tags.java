package com.winemall.gateway.pages;

/// A part of a document's head.
///
/// @param isComplete false if something was left out because it could not be read
record Tags(String html, boolean isComplete) {

    Tags and(Tags more) {
        return new Tags(html + more.html, isComplete && more.isComplete);
    }
}
