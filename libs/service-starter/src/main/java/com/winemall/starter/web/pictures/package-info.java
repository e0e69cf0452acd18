/// Checks the pictures that the merchant uploads, and removes their metadata. Draws QR codes.
@NullMarked
package com.winemall.starter.web.pictures;

import org.jspecify.annotations.NullMarked;
