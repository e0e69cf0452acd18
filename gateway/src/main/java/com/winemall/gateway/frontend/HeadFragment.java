package com.winemall.gateway.frontend;

/// A part of a document's head.
///
/// @param isComplete whether all of its data could be fetched
record HeadFragment(String html, boolean isComplete) {

    HeadFragment and(HeadFragment more) {
        return new HeadFragment(html + more.html, isComplete && more.isComplete);
    }
}
