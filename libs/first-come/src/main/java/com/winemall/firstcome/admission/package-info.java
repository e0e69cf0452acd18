/// Admits people, stores the decisions, and takes units back. Start reading at [AdmissionService].
@NullMarked
package com.winemall.firstcome.admission;

import org.jspecify.annotations.NullMarked;
