#!/usr/bin/env python3
import sys

if __name__ == "__main__":
    from config.command import run

    run(sys.argv)
