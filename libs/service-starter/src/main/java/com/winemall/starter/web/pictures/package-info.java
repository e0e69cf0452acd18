/// Validates uploaded images, strips their metadata, and renders QR codes.
@NullMarked
package com.winemall.starter.web.pictures;

import org.jspecify.annotations.NullMarked;
