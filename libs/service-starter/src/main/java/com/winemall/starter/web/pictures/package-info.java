/// Checks the pictures that the merchant uploads, and removes their metadata.
@NullMarked
package com.winemall.starter.web.pictures;

import org.jspecify.annotations.NullMarked;
