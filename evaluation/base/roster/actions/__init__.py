"""The actions on congresses, deputies, mandates, accounts and imports, with one module for each subject."""
