// Installs the packages of the checkout if they are missing or out of date. This script needs no packages.
import { installFolder } from './install-folder.mjs';

installFolder();
