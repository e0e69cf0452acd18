/// The calls that one service offers to another, with their requests and answers.
@NullMarked
package com.winemall.starter.clients.api;

import org.jspecify.annotations.NullMarked;
