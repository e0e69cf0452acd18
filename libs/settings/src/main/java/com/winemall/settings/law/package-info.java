/// What each country's law requires of a shop. Start with [ConsumerLaw].
@NullMarked
package com.winemall.settings.law;

import org.jspecify.annotations.NullMarked;
