/// The languages that a shop can offer, with their texts and their format of amounts.
@NullMarked
package com.winemall.settings.language;

import org.jspecify.annotations.NullMarked;
