/// The commands of `./mall`.
@NullMarked
package com.winemall.local.command;

import org.jspecify.annotations.NullMarked;
