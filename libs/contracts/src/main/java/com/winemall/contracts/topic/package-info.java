/// The Kafka topics, and the message types that each one carries.
@NullMarked
package com.winemall.contracts.topic;

import org.jspecify.annotations.NullMarked;
