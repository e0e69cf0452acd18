package com.winemall.planted.problems;

import com.winemall.starter.web.ProblemException;

/// Complies with the rule.
class FillRackHandler {
    void reject() {
        throw ProblemException.invalid("rack", "is full");
    }
}
