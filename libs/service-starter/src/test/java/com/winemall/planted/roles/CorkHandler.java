package com.winemall.planted.roles;

import com.winemall.contracts.Message;
import com.winemall.starter.messaging.PollListener;

abstract class CorkHandler implements PollListener<Message> {}
