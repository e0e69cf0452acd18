/// The processes of the local mall, and how they are started, checked and stopped.
@NullMarked
package com.winemall.local.components;

import org.jspecify.annotations.NullMarked;
