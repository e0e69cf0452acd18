/// Admits people, stores the decisions, and releases units. Start reading at [AdmissionService].
@NullMarked
package com.winemall.firstcome.admission;

import org.jspecify.annotations.NullMarked;
