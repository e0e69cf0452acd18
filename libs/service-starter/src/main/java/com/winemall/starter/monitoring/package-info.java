/// Database monitoring for operators: unresolved data loss and clock skew.
@NullMarked
package com.winemall.starter.monitoring;

import org.jspecify.annotations.NullMarked;
