package com.winemall.planted.pools;

import com.winemall.firstcome.redis.PlantedScripts;

interface RunsScripts extends PlantedScripts {}
