package com.winemall.firstcome.redis;

/// Stands for the scripts of `libs/first-come`, on which the starter cannot depend.
public interface PlantedScripts {}
