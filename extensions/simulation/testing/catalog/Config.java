package com.starrocks.common;

/** The configuration. */
public final class Config {
    public static String meta_dir = "";
}
