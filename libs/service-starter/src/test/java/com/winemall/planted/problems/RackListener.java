package com.winemall.planted.problems;

import com.winemall.contracts.Message;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.web.ProblemException;

abstract class RackListener implements PollListener<Message> {
    void reject() {
        throw ProblemException.invalid("rack", "is full");
    }
}
