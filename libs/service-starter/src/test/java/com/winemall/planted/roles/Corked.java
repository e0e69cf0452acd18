package com.winemall.planted.roles;

class Corked extends IllegalStateException {}
