/// Search that ignores capitals, accents and punctuation.
@NullMarked
package com.winemall.starter.search;

import org.jspecify.annotations.NullMarked;
