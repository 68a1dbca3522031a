from evaluation.base.core.pages.site_map import link_guide

link_guide("set-up-the-office", paths=["holidays"])
