/// The shared web layer: problem details, pagination and the authenticated caller.
@NullMarked
package com.winemall.starter.web;

import org.jspecify.annotations.NullMarked;
