/// Checks and scales the pictures that the merchant uploads.
@NullMarked
package com.winemall.starter.pictures;

import org.jspecify.annotations.NullMarked;
