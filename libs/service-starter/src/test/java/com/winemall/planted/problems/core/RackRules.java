package com.winemall.planted.problems.core;

import com.winemall.starter.web.ProblemException;

class RackRules {
    void reject() {
        throw ProblemException.invalid("rack", "is full");
    }
}
