/// The country in which a mall sells, with its currency, language and addresses.
@NullMarked
package com.winemall.local.country;

import org.jspecify.annotations.NullMarked;
